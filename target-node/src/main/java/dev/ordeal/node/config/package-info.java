/**
 * The configuration file of a node. {@link dev.ordeal.node.config.NodeConfig} describes its fields,
 * {@link dev.ordeal.node.config.ConfigReader} reads and validates it.
 *
 * <p>This package is internal.
 */
package dev.ordeal.node.config;
