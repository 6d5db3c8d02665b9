/**
 * Reads YAML files that users write, and reports errors with line and column. Read first: {@link
 * dev.ordeal.harness.file.Yaml}.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.file;
