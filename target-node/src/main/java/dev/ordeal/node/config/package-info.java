/**
 * The configuration file of a node. {@link dev.ordeal.node.config.NodeConfig} describes its fields,
 * {@link dev.ordeal.node.config.ConfigReader} reads and validates it.
 */
package dev.ordeal.node.config;
