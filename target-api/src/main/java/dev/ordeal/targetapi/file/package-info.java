/**
 * A target that a YAML file describes. Start with {@link dev.ordeal.targetapi.file.TargetFile},
 * which reads it. {@code HttpApi}, {@code SqlApi} and {@code ClientProgram} are the kinds of
 * client.
 */
package dev.ordeal.targetapi.file;
