/**
 * The HTML pages of the harness: the run store in a browser, nightly runs and experiments. Read
 * first: {@link dev.ordeal.harness.pages.Pages}, then the templates in {@code src/main/jte}, which
 * the build compiles into this package. Each template renders one record from here. The packages
 * that know runs, nights and experiments fill these records, so this package depends on none of
 * them.
 */
package dev.ordeal.harness.pages;
