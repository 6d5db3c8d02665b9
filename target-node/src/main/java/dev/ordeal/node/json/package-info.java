/**
 * A strict JSON parser and a writer with a canonical form.
 *
 * <p>Read first: {@link dev.ordeal.node.json.JsonReader} and {@link
 * dev.ordeal.node.json.CanonicalJson}. They use only Jackson's streaming parser, because data
 * binding would slow the start of a node.
 */
package dev.ordeal.node.json;
