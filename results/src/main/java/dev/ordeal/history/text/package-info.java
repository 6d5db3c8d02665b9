/**
 * Opens and decodes the files that users give: histories, scenarios and YAML. Read first: {@link
 * dev.ordeal.history.text.TextFile}, {@link dev.ordeal.history.text.Limits}.
 */
package dev.ordeal.history.text;
