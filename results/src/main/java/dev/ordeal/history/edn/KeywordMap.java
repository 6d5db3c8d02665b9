package dev.ordeal.history.edn;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * A small immutable map whose keys are all keywords, as each operation of a history is. A hash map
 * for each would be a fifth of the time of a short check.
 */
@SuppressWarnings("ReferenceEquality") // The names of keywords are interned.
final class KeywordMap extends AbstractMap<Object, Object> {
  private static final int MOST_KEYS = 16;

  private final EdnKeyword[] keys;
  private final List<Object> forms;

  private KeywordMap(EdnKeyword[] keys, List<Object> forms) {
    this.keys = keys;
    this.forms = forms;
  }

  /**
   * Returns the map of keys and values in turn; null unless the keys are a few different keywords.
   */
  static KeywordMap of(List<Object> forms) {
    if (forms.size() > 2 * MOST_KEYS) {
      return null;
    }
    EdnKeyword[] keys = new EdnKeyword[forms.size() / 2];
    for (int i = 0; i < keys.length; i++) {
      if (!(forms.get(2 * i) instanceof EdnKeyword key) || indexOf(key, keys, i) >= 0) {
        return null;
      }
      keys[i] = key;
    }
    return new KeywordMap(keys, forms);
  }

  private static int indexOf(Object key, EdnKeyword[] keys, int count) {
    if (key instanceof EdnKeyword keyword) {
      String name = keyword.name();
      for (int i = 0; i < count; i++) {
        if (keys[i].name() == name) {
          return i;
        }
      }
    }
    return -1;
  }

  @Override
  public Object get(Object key) {
    int index = indexOf(key, keys, keys.length);
    return index < 0 ? null : forms.get(2 * index + 1);
  }

  @Override
  public boolean containsKey(Object key) {
    return indexOf(key, keys, keys.length) >= 0;
  }

  @Override
  public void forEach(BiConsumer<? super Object, ? super Object> action) {
    for (int i = 0; i < keys.length; i++) {
      action.accept(keys[i], forms.get(2 * i + 1));
    }
  }

  @Override
  public Set<Map.Entry<Object, Object>> entrySet() {
    Map<Object, Object> all = new LinkedHashMap<>();
    forEach(all::put);
    return Collections.unmodifiableMap(all).entrySet();
  }
}
