/** Maven's resolver, which {@code ClassPath.maven} loads in a class loader of its own. */
package dev.ordeal.resolver;
