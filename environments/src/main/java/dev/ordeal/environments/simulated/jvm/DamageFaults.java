package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.simulator.process.DiskDamage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Damages the files of stopped programs, in a whole trial on a minority of each group at most. */
final class DamageFaults {
  private final SimulationLoop loop;
  private final Map<String, JvmMachine> machines;
  private final Target target;
  private final SplittableRandom random;

  DamageFaults(SimulationLoop loop, Map<String, JvmMachine> machines, Target target, long seed) {
    this.loop = loop;
    this.machines = machines;
    this.target = target;
    this.random = new SplittableRandom(seed);
  }

  /** A node that runs is killed for it and started again; any other stays down. */
  Effect inflict(DiskFault.Kind fault, JvmMachine machine) {
    if (!leavesMajority(machine.name())) {
      return new Effect(Status.REFUSED, "only a minority of the nodes may lose data in a trial");
    }
    if (machine.host().isPaused()) {
      return new Effect(Status.REFUSED, "its process is paused");
    }
    boolean lived = machine.lives();
    if (lived) {
      machine.kill("it is killed, to damage its data");
    }
    DiskDamage.Kind kind = DiskDamage.Kind.valueOf(fault.name());
    Optional<DiskDamage.Damage> damage =
        machine.host().disk().damage().inflict(kind, machine.placesOfData(), random.split());
    damage.ifPresent(done -> machine.damage().add(kind, done, loop.now()));
    if (lived) {
      machine.start();
    }
    String restart = lived ? "; it was killed and started for this" : "";
    return damage
        .map(done -> new Effect(Status.INSTALLED, done + restart))
        .orElse(new Effect(Status.REFUSED, "it has written no file that is fit for it" + restart));
  }

  private boolean leavesMajority(String victim) {
    List<String> nodes = List.copyOf(machines.keySet());
    Predicate<String> loses = node -> node.equals(victim) || machines.get(node).hasLostData();
    return Stream.concat(Stream.of(nodes), target.groups(nodes).stream())
        .filter(group -> group.contains(victim))
        .allMatch(group -> 2 * group.stream().filter(loses).count() < group.size());
  }

  Effect heal(JvmMachine machine) {
    if (machine.damage().hasHappened()) {
      machine.host().endIfMainFailed();
    }
    if (!machine.damage().heal() || machine.host().isPaused()) {
      return new Effect(Status.INSTALLED, "its files stay as they are");
    }
    boolean starts = machine.runs() || machine.awaitsStart();
    String exit =
        machine.awaitsStart() ? "its process had ended with " + machine.lastWords() + "; " : "";
    if (machine.runs()) {
      machine.kill("it is killed, to repair its data");
    }
    List<String> repairs = machine.damage().repair(loop.now());
    if (starts) {
      machine.start();
    }
    return new Effect(
        Status.INSTALLED, exit + String.join("; ", repairs) + (starts ? "; it starts again" : ""));
  }
}
