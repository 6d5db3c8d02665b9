/**
 * The versions of the stored formats, and the refusal of later ones. Read first: {@link
 * dev.ordeal.history.version.StoredFormat}.
 *
 * <p>This package is internal.
 */
package dev.ordeal.history.version;
