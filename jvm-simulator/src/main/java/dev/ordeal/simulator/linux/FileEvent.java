package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.simulator.thread.Events;

/**
 * A change of a file, at which a fault can land. Other threads may run at {@link #before}, so the
 * caller must look the file up again after it.
 */
record FileEvent(ProgramEvent.Kind kind, RealPath name, boolean happens) {
  static FileEvent before(ProgramEvent.Kind kind, RealPath name, boolean happens) {
    FileEvent event = new FileEvent(kind, name, happens && name.isOnDisk());
    if (event.happens) {
      Events.before(kind, name.fileName());
    }
    return event;
  }

  void after() {
    if (happens) {
      Events.after(kind, name.fileName());
    }
  }
}
