package dev.ordeal.simulator.thread;

/** The files that a thread sees through the JDK, in place of the machine's. */
public interface Sandbox {}
