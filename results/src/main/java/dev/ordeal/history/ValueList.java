package dev.ordeal.history;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.BiPredicate;

/**
 * A list that is known to be canonical: its elements are, and nobody can change them.
 *
 * <p>Lists may share elements: each is then the beginning of one that kept growing. Comparing two
 * of these takes no time.
 */
@SuppressWarnings("ReferenceEquality")
final class ValueList extends AbstractList<Object> implements RandomAccess {
  private final Object[] elements;
  private final int size;

  /** What all beginnings of one growing list have in common; null for a list by itself. */
  private final Object origin;

  private int hash;

  /** Takes canonical elements, and the array with them. */
  ValueList(Object... elements) {
    this(elements, elements.length, null, 0);
  }

  /**
   * The beginning of a growing list.
   *
   * @param hash of these elements, as {@link List#hashCode} defines it
   */
  ValueList(Object[] elements, int size, Object origin, int hash) {
    this.elements = elements;
    this.size = size;
    this.origin = origin;
    this.hash = hash;
  }

  @Override
  public Object get(int place) {
    if (place >= size) {
      throw new IndexOutOfBoundsException(place);
    }
    return elements[place];
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public List<Object> subList(int from, int to) {
    return from == 0 && to >= 0 && to <= size
        ? new ValueList(elements, to, origin, 0)
        : super.subList(from, to);
  }

  @Override
  public boolean equals(Object other) {
    return other == this
        || (other instanceof List<?> list && size == list.size() && alike(list, Objects::equals));
  }

  /** Returns whether all elements are alike, in another list of the same size. */
  boolean alike(List<?> other, BiPredicate<Object, Object> same) {
    if (origin != null && other instanceof ValueList that && that.origin == origin) {
      return true;
    }
    // Compare from the end, because that is where different lists usually differ.
    for (int place = size - 1; place >= 0; place--) {
      if (!same.test(elements[place], other.get(place))) {
        return false;
      }
    }
    return true;
  }

  @Override
  public int hashCode() {
    // Threads that compute it at the same time all write the same number.
    int known = hash;
    if (known == 0) {
      known = 1;
      for (int place = 0; place < size; place++) {
        known = 31 * known + Objects.hashCode(elements[place]);
      }
      hash = known;
    }
    return known;
  }
}
