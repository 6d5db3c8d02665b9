package dev.ordeal.node.wire;

import dev.ordeal.node.store.StoreImage;

/**
 * Encodes the parts of a snapshot. If keys have versions, a part begins with {@link #VERSIONS}.
 * Older programs refuse that, but there are none left once versions have begun.
 */
final class StoreImageCodec {

  /** Stands where other parts have the number of their keys. */
  private static final int VERSIONS = -1;

  private StoreImageCodec() {}

  static void write(BytesWriter out, StoreImage.Part part) {
    if (part.hasVersions()) {
      out.i32(VERSIONS);
    }
    out.list(part.values(), (to, each) -> writeValue(to, each, part.hasVersions()));
    out.list(
        part.replies(),
        (to, each) ->
            OutcomeCodec.write(to.text(each.client()).i64(each.number()), each.outcome()));
  }

  private static void writeValue(
      BytesWriter out, StoreImage.StoredValue value, boolean hasVersions) {
    out.text(value.key()).text(value.value());
    if (hasVersions) {
      out.i64(value.version());
    }
  }

  static StoreImage.Part read(BytesReader in) throws MalformedException {
    boolean hasVersions = in.skip(VERSIONS);
    return new StoreImage.Part(
        in.list(from ->
            new StoreImage.StoredValue(from.text(), from.text(), hasVersions ? from.number() : 0)),
        in.list(
            from -> new StoreImage.StoredReply(from.text(), from.i64(), OutcomeCodec.read(from))),
        hasVersions);
  }
}
