/**
 * The versions of the stored formats, and the refusal of later ones. Read first: {@link
 * dev.ordeal.history.version.StoredFormat}.
 */
package dev.ordeal.history.version;
