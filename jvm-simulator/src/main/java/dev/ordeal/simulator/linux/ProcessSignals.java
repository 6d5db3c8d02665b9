package dev.ordeal.simulator.linux;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a process does with each signal, and the signals that all its threads have blocked. */
final class ProcessSignals {
  private final LinuxProcess process;
  private final Map<Integer, SignalAction> actions = new TreeMap<>();
  private final List<Signal> pending = new ArrayList<>();

  ProcessSignals(LinuxProcess process) {
    this.process = process;
  }

  SignalAction action(int number) {
    return actions.getOrDefault(number, SignalAction.DEFAULT);
  }

  void setAction(int number, SignalAction action) {
    actions.put(number, action);
    if (ignores(number)) {
      process.tasks().forEach(task -> task.signals().discard(signal -> signal.number() == number));
    }
  }

  void inherit(ProcessSignals parent) {
    actions.putAll(parent.actions);
  }

  void forgetHandlers() {
    actions.values().removeIf(action -> !action.ignores());
  }

  boolean ignores(int number) {
    SignalAction action = action(number);
    return action.ignores()
        || (!action.hasHandler()
            && (process.isInit() || (Signal.bit(number) & Signal.IGNORED_BY_DEFAULT) != 0));
  }

  /** Returns whether its children vanish without being waited for. */
  boolean disownsChildren() {
    SignalAction action = action(Signal.SIGCHLD);
    return action.ignores() || action.has(SignalAction.SA_NOCLDWAIT);
  }

  List<Signal> pending() {
    return pending;
  }

  /** Sends a signal to the first thread that takes it. */
  void send(Signal signal) {
    for (Task task : process.tasks()) {
      if (!signal.isIn(task.signals().mask())) {
        task.signals().send(signal);
        return;
      }
    }
    signal.addTo(pending);
    process.kernel().wakeReady();
  }
}
