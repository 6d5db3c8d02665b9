/**
 * Commands that are printed for users to paste into a shell. Read first: {@link
 * dev.ordeal.targetapi.shell.Shell}.
 */
package dev.ordeal.targetapi.shell;
