/**
 * Renders the report of a run as one HTML page. Read first: {@link
 * dev.ordeal.report.page.HtmlReport}, then the templates in {@code src/main/jte}, which the build
 * compiles into this package. {@link dev.ordeal.report.page.PageLayout} is the frame of every page
 * of Ordeal. Markup belongs into the templates; the classes here only prepare data for them.
 */
package dev.ordeal.report.page;
