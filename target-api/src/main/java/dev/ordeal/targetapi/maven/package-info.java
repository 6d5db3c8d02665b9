/**
 * Finds jars in Maven repositories. Read first: {@link dev.ordeal.targetapi.maven.MavenArtifacts}.
 * Targets use it through {@link dev.ordeal.harness.target.ClassPath}.
 */
package dev.ordeal.targetapi.maven;
