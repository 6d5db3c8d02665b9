/**
 * Commands that are printed for users to paste into a shell. Read first: {@link
 * dev.ordeal.harness.shell.Shell}.
 */
package dev.ordeal.harness.shell;
