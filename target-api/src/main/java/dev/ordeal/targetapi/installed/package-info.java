/**
 * Programs that are installed on this machine. Read {@code ProgramPath}, and {@code CommandResult}
 * to run one.
 */
package dev.ordeal.targetapi.installed;
