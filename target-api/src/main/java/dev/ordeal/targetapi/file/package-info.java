/**
 * A target that a YAML file describes. Start with {@link
 * dev.ordeal.harness.target.file.TargetFile}, which reads it. {@code HttpApi}, {@code SqlApi} and
 * {@code ClientProgram} are the kinds of client.
 */
package dev.ordeal.harness.target.file;
