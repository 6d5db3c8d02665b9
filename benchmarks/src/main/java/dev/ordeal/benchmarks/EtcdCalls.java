package dev.ordeal.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/**
 * Writes to one node of etcd and reads from it, by gRPC. It speaks HTTP with JSON too, but that
 * costs it more than the operation itself.
 */
final class EtcdCalls implements AutoCloseable {
  private static final MethodDescriptor<byte[], byte[]> PUT = method("Put");
  private static final MethodDescriptor<byte[], byte[]> RANGE = method("Range");

  /** The tags of the first two fields of both requests, which have a length and bytes. */
  private static final int KEY = 0x0a;

  private static final int VALUE = 0x12;

  private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] message) {
      return new ByteArrayInputStream(message);
    }

    @Override
    public byte[] parse(InputStream message) {
      try {
        return message.readAllBytes();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private final ManagedChannel channel;

  EtcdCalls(int port) {
    channel =
        ManagedChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().directExecutor().build();
  }

  private static MethodDescriptor<byte[], byte[]> method(String name) {
    return MethodDescriptor.newBuilder(new Bytes(), new Bytes())
        .setType(MethodDescriptor.MethodType.UNARY)
        .setFullMethodName("etcdserverpb.KV/" + name)
        .build();
  }

  byte[] write(String key, String value) {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    put(request, KEY, key);
    put(request, VALUE, value);
    return call(PUT, request);
  }

  byte[] read(String key) {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    put(request, KEY, key);
    return call(RANGE, request);
  }

  private static void put(ByteArrayOutputStream request, int tag, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    request.write(tag);
    int length = bytes.length;
    while (length > 0x7f) {
      request.write((length & 0x7f) | 0x80);
      length >>>= 7;
    }
    request.write(length);
    request.writeBytes(bytes);
  }

  private byte[] call(MethodDescriptor<byte[], byte[]> method, ByteArrayOutputStream request) {
    return ClientCalls.blockingUnaryCall(
        channel, method, CallOptions.DEFAULT, request.toByteArray());
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
