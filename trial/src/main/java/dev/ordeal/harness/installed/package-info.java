/**
 * Programs that are installed on this machine. Read {@code ProgramPath}, and {@code CommandResult}
 * to run one.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.installed;
