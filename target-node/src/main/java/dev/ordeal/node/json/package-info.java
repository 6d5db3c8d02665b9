/**
 * A strict JSON parser and a writer with a canonical form.
 *
 * <p>Read first: {@link dev.ordeal.node.json.JsonReader} and {@link
 * dev.ordeal.node.json.CanonicalJson}. They use only Jackson's streaming parser, because data
 * binding would slow the start of a node.
 *
 * <p>This package is internal.
 */
package dev.ordeal.node.json;
