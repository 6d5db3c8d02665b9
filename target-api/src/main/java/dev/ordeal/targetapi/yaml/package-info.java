/**
 * Reads YAML files that users write, and reports errors with line and column. Read first: {@link
 * dev.ordeal.harness.file.Yaml}.
 */
package dev.ordeal.harness.file;
