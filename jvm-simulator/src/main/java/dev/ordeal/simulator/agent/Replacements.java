package dev.ordeal.simulator.agent;

import dev.ordeal.simulator.hook.AssertHooks;
import dev.ordeal.simulator.hook.ClassHooks;
import dev.ordeal.simulator.hook.FileHooks;
import dev.ordeal.simulator.hook.InterfaceHooks;
import dev.ordeal.simulator.hook.MachineHooks;
import dev.ordeal.simulator.hook.NetworkHooks;
import dev.ordeal.simulator.hook.RandomHooks;
import dev.ordeal.simulator.hook.Refusals;
import dev.ordeal.simulator.hook.RemovedHooks;
import dev.ordeal.simulator.hook.Replaces;
import dev.ordeal.simulator.hook.SystemHooks;
import dev.ordeal.simulator.hook.ThreadHooks;
import dev.ordeal.simulator.hook.TimeHooks;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The methods of the JDK whose calls are replaced, taken from {@link Replaces}. */
final class Replacements {
  private static final List<Class<?>> HOOKS =
      List.of(
          AssertHooks.class,
          ClassHooks.class,
          TimeHooks.class,
          RandomHooks.class,
          ThreadHooks.class,
          SystemHooks.class,
          FileHooks.class,
          NetworkHooks.class,
          InterfaceHooks.class,
          MachineHooks.class,
          RemovedHooks.class,
          Refusals.class);

  private final Map<String, HookMethod> byCall = new HashMap<>();

  private Replacements(Replaces.Where where) {
    for (Class<?> hooks : HOOKS) {
      for (Method method : hooks.getDeclaredMethods()) {
        Replaces replaces = method.getAnnotation(Replaces.class);
        if (replaces != null && Arrays.asList(replaces.in()).contains(where)) {
          add(replaces, method);
        }
      }
    }
  }

  static Replacements in(Replaces.Where where) {
    return new Replacements(where);
  }

  private void add(Replaces replaces, Method method) {
    String name = replaces.method().isEmpty() ? method.getName() : replaces.method();
    String descriptor = Type.getMethodDescriptor(method);
    HookMethod hook = HookMethod.of(method);
    byCall.put(key(true, replaces.type(), name, descriptor), hook);
    Type[] arguments = Type.getArgumentTypes(descriptor);
    if (arguments.length > 0) {
      Type[] others = Arrays.copyOfRange(arguments, 1, arguments.length);
      String ofInstance = Type.getMethodDescriptor(Type.getReturnType(descriptor), others);
      byCall.put(key(false, replaces.type(), name, ofInstance), hook);
    }
  }

  private static String key(boolean isStatic, String type, String name, String descriptor) {
    return (isStatic ? "static " : "") + type + '.' + name + descriptor;
  }

  /** Returns what is called instead of a method; null if the method itself is. */
  HookMethod find(int opcode, String type, String name, String descriptor) {
    // Most calls go to other classes, so look at the cheapest difference first.
    if (!type.startsWith("java/") && !type.startsWith("jdk/") && !type.startsWith("sun/")) {
      return null;
    }
    return opcode == Opcodes.INVOKESPECIAL
        ? null
        : byCall.get(key(opcode == Opcodes.INVOKESTATIC, type, name, descriptor));
  }

  /** Returns the same for a method reference, such as {@code System::nanoTime}. */
  Object replace(Object argument) {
    if (!(argument instanceof Handle handle)) {
      return argument;
    }
    int opcode =
        switch (handle.getTag()) {
          case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
          case Opcodes.H_INVOKEVIRTUAL, Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEVIRTUAL;
          default -> Opcodes.INVOKESPECIAL;
        };
    HookMethod hook = find(opcode, handle.getOwner(), handle.getName(), handle.getDesc());
    return hook == null
        ? handle
        : new Handle(Opcodes.H_INVOKESTATIC, hook.type(), hook.name(), hook.descriptor(), false);
  }
}
