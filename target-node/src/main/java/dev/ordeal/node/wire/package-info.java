/**
 * The binary formats of log records and peer messages.
 *
 * <p>Read first: {@link dev.ordeal.node.wire.LogRecordCodec}, {@link
 * dev.ordeal.node.wire.MessageCodec} and {@link dev.ordeal.node.wire.BytesReader}, which rejects
 * malformed bytes. Tests compare the formats with recorded bytes. An incompatible change needs a
 * new version in the segment header or in the handshake.
 */
package dev.ordeal.node.wire;
