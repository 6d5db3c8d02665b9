/**
 * Runs a system's own test commands, in Antithesis' layout, as the workload of a trial. Read first:
 * {@link dev.ordeal.harness.drive.commands.CommandRunner}, then {@link
 * dev.ordeal.harness.drive.commands.CommandWalk} and {@link
 * dev.ordeal.harness.drive.commands.CommandChecker}.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.drive.commands;
