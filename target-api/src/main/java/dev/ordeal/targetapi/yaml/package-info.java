/**
 * Reads YAML files that users write, and reports errors with line and column. Read first: {@link
 * dev.ordeal.targetapi.yaml.Yaml}.
 */
package dev.ordeal.targetapi.yaml;
