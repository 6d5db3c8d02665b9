/**
 * Maven's resolver, which {@code ClassPath.maven} loads in a class loader of its own.
 *
 * <p>This package is internal.
 */
package dev.ordeal.resolver;
