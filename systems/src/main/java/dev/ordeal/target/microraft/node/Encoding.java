package dev.ordeal.target.microraft.node;

import dev.ordeal.target.raft.LongText;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModel;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes messages and log entries as bytes. The library leaves that to its users. It describes each
 * kind by an interface with getters, and makes it with a builder that has a setter for each.
 */
final class Encoding {
  private static final RaftModelFactory FACTORY = new DefaultRaftModelFactory();
  private static final Map<String, Kind> KINDS = new TreeMap<>();
  private static final Map<Class<?>, Kind> BY_CLASS = new ConcurrentHashMap<>();

  static {
    for (Method method : RaftModelFactory.class.getMethods()) {
      Kind kind = Kind.madeBy(method);
      KINDS.put(kind.type().getSimpleName(), kind);
    }
  }

  private Encoding() {}

  /**
   * A kind of object.
   *
   * @param type its interface
   * @param builder makes a builder
   * @param setters the builder's setters, by name
   */
  private record Kind(Class<?> type, Method builder, Map<String, Method> setters) {
    static Kind madeBy(Method builder) {
      Class<?> type = null;
      Map<String, Method> setters = new TreeMap<>();
      for (Method method : builder.getReturnType().getMethods()) {
        if (method.getName().startsWith("set") && !method.isBridge()) {
          setters.put(method.getName().substring("set".length()), method);
        } else if (method.getName().equals("build")) {
          type = builder.getReturnType().getEnclosingClass();
        }
      }
      return new Kind(type, builder, setters);
    }

    Object get(Object object, String property) throws ReflectiveOperationException {
      boolean flag = setters.get(property).getParameterTypes()[0] == boolean.class;
      return type.getMethod((flag ? "is" : "get") + property).invoke(object);
    }
  }

  private static Kind kindOf(Object object) {
    return BY_CLASS.computeIfAbsent(
        object.getClass(),
        type ->
            KINDS.values().stream()
                .filter(kind -> kind.type().isAssignableFrom(type))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown kind: " + type)));
  }

  /** Writes an object of the library, a text, a number, a flag, or a collection of those. */
  @SuppressWarnings("IfChainToSwitch") // A switch on types would generate a class in every node.
  static void write(Object object, DataOutput out) throws IOException {
    if (object == null) {
      out.writeByte('0');
    } else if (object instanceof String text) {
      out.writeByte('s');
      LongText.write(text, out);
    } else if (object instanceof Integer number) {
      out.writeByte('i');
      out.writeInt(number);
    } else if (object instanceof Long number) {
      out.writeByte('l');
      out.writeLong(number);
    } else if (object instanceof Boolean flag) {
      out.writeByte('b');
      out.writeBoolean(flag);
    } else if (object instanceof RaftEndpoint endpoint) {
      out.writeByte('e');
      out.writeUTF((String) endpoint.getId());
    } else if (object instanceof MembershipChangeMode mode) {
      out.writeByte('o');
      out.writeUTF(mode.name());
    } else if (object instanceof Collection<?> all) {
      out.writeByte('c');
      out.writeInt(all.size());
      for (Object each : all) {
        write(each, out);
      }
    } else {
      writeModel((RaftModel) object, out);
    }
  }

  private static void writeModel(RaftModel object, DataOutput out) throws IOException {
    Kind kind = kindOf(object);
    out.writeByte('m');
    out.writeUTF(kind.type().getSimpleName());
    for (String property : kind.setters().keySet()) {
      try {
        write(kind.get(object, property), out);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(kind.type() + " has no " + property, e);
      }
    }
  }

  /** Reads what {@link #write} wrote. */
  static Object read(DataInput in) throws IOException {
    char kind = (char) in.readByte();
    return switch (kind) {
      case '0' -> null;
      case 's' -> LongText.read(in);
      case 'i' -> in.readInt();
      case 'l' -> in.readLong();
      case 'b' -> in.readBoolean();
      case 'e' -> new Endpoint(in.readUTF());
      case 'o' -> MembershipChangeMode.valueOf(in.readUTF());
      case 'c' -> {
        List<Object> all = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
          all.add(read(in));
        }
        yield all;
      }
      case 'm' -> readModel(KINDS.get(in.readUTF()), in);
      default -> throw new IOException("unknown kind " + kind);
    };
  }

  private static Object readModel(Kind kind, DataInput in) throws IOException {
    try {
      Object builder = kind.builder().invoke(FACTORY);
      for (Method setter : kind.setters().values()) {
        setter.invoke(builder, read(in));
      }
      return builder.getClass().getMethod("build").invoke(builder);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("cannot make " + kind.type(), e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot make " + kind.type(), e);
    }
  }
}
