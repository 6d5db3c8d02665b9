/**
 * Programs that are installed on this machine. Read {@code ProgramPath}.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.installed;
