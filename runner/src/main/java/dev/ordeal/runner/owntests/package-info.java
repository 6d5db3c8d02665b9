/**
 * Runs a system's {@link dev.ordeal.runner.owntests.OwnTests} in place of clients. For test
 * commands in Antithesis' layout, read {@code CommandRunner}, then {@code CommandWalk} and {@code
 * CommandChecker}. The module {@code recovery} judges by ordinary tests.
 */
package dev.ordeal.runner.owntests;
