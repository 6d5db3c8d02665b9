package dev.ordeal.environments.simulated.container;

import java.util.List;
import java.util.stream.Stream;

/**
 * The table of what the simulation does with each setting of a container. The manual prints it.
 *
 * <p>A key is a path with dots, in which {@code *} is any name and braces list alternatives. It
 * covers all below it. {@code key=PATTERN} covers only such values, and comes before the plain key.
 * {@code /volumes} and the like are the definitions that a container refers to.
 */
public enum ContainerSetting {
  PROGRAM(
      Treatment.SIMULATED,
      """
      command entrypoint environment env_file user group_add working_dir init read_only stop_signal stop_grace_period stdin_open
      """,
      "Cmd Entrypoint Env User GroupAdd WorkingDir Init ReadonlyRootfs StopSignal OpenStdin",
      ""),
  IMAGE(
      Treatment.SIMULATED,
      """
      image build extends profiles pull_policy platform=linux|(linux/)?(amd64|x86[_-]64|arm64|aarch64)(/.*)?
      """,
      "Image platform=linux(/amd64|/arm64)?",
      "only for the processor of your machine"),
  TERMINAL(Treatment.SIMULATED, "tty", "Tty", "nobody types, and the log has no carriage returns"),
  HEALTH(
      Treatment.SIMULATED,
      "healthcheck.{test,disable,interval,timeout,retries,start_period,start_interval}",
      "Healthcheck",
      "runs in virtual time; with `shortcuts=true`, until its first success"),
  ORDER(
      Treatment.SIMULATED,
      "depends_on.*.{condition,required,restart} links",
      "",
      "order only the first start, as on Docker"),
  START_HOOKS(
      Treatment.SIMULATED,
      "post_start.{command,user,working_dir,environment}",
      "",
      "runs once in each new or wiped container"),
  RESTART(
      Treatment.SIMULATED,
      "restart deploy.restart_policy.{condition,max_attempts}",
      "RestartPolicy.Name=no",
      "see [Compose files](compose.md)"),
  REPLICAS(
      Treatment.SIMULATED,
      "scale deploy.replicas",
      "",
      "the service's name has the addresses of all, in changing order"),
  NETWORKS(
      Treatment.SIMULATED,
      """
      hostname domainname container_name extra_hosts network_mode=bridge|default|none
      networks.*.{aliases,ipv4_address} /networks.{name,internal,ipam.config.subnet}
      """,
      """
      name Hostname Domainname ExtraHosts NetworkMode
      NetworkingConfig.EndpointsConfig.*.Aliases PortBindings PublishAllPorts
      /networks.{Name,Internal}
      """,
      "a container reaches and resolves those with which it shares a network"),
  MOUNTS(
      Treatment.SIMULATED,
      """
      volumes.{type,source,target,read_only,tmpfs.mode} volumes_from tmpfs
      /volumes.{name,driver_opts} /volumes.driver=local
      """,
      "Binds Volumes Tmpfs",
      "see [Files](#files)"),
  FILES(
      Treatment.SIMULATED,
      """
      configs.{source,target,uid,gid,mode} secrets.{source,target,uid,gid,mode}
      /configs.{name,file,content,environment} /secrets.{name,file,content,environment}
      """,
      "",
      "as in Compose, a `file` keeps its own owner and mode"),
  DESCRIPTORS(
      Treatment.SIMULATED,
      "ulimits.nofile",
      "",
      "a process that needs more than 4,096 descriptors does not get them, and the run then has a note"),
  UNNOTICED(
      Treatment.HARMLESS,
      """
      annotations attach develop expose label_file labels logging ports pull_refresh_after
      cgroup=private ipc=private|shareable isolation=default runtime=runc userns_mode=host
      volumes.{consistency,bind,volume.labels} /networks.{labels,attachable}
      /networks.driver=bridge|overlay /networks.ipam.driver=default /networks.enable_ipv4=true
      /volumes.labels /configs.labels /secrets.labels
      """,
      """
      ArgsEscaped AttachStdin AttachStdout AttachStderr StdinOnce authConfig ExposedPorts Labels
      LogConfig /networks.{Labels,Attachable,CheckDuplicate} /networks.Driver=bridge
      """,
      "no program notices them"),
  SWARM(
      Treatment.HARMLESS,
      """
      deploy.{mode,endpoint_mode,labels,placement,rollback_config,update_config,restart_policy.delay,restart_policy.window,resources.reservations.generic_resources}
      """,
      "",
      "only Swarm uses them"),
  RESOURCES(
      Treatment.NOTED,
      """
      blkio_config cgroup_parent cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period
      cpu_rt_runtime cpu_shares cpus cpuset mem_limit mem_reservation mem_swappiness memswap_limit
      oom_kill_disable oom_score_adj pids_limit shm_size storage_opt volumes.tmpfs.size
      deploy.resources.{limits,reservations.cpus,reservations.memory}
      """,
      """
      BlkioWeight CgroupParent CpuCount CpuPercent CpuPeriod CpuQuota CpuRealtimePeriod
      CpuRealtimeRuntime CpuShares CpusetCpus CpusetMems NanoCpus Memory MemoryReservation
      MemorySwap MemorySwappiness OomKillDisable OomScoreAdj PidsLimit ShmSize StorageOpt
      """,
      "no resource is limited, and a program sees 8 GiB and one or two processors"),
  ULIMITS(
      Treatment.NOTED,
      "ulimits.*",
      "Ulimits",
      "a program reads these limits, but only `nofile` is enforced, and its stack stays at 8 MiB"),
  RIGHTS(
      Treatment.NOTED,
      "cap_add cap_drop security_opt device_cgroup_rules post_start.privileged",
      "CapAdd CapDrop SecurityOpt DeviceCgroupRules",
      "root has Docker's default capabilities, and no security option applies"),
  KERNEL(
      Treatment.NOTED,
      "sysctls cgroup=host ipc=host",
      "Sysctls CgroupnsMode IpcMode=host",
      "each container has a kernel of its own, with fixed settings"),
  DNS(
      Treatment.NOTED,
      "dns dns_opt dns_search",
      "Dns DnsOptions DnsSearch",
      "only the names of containers resolve, without search domains"),
  INTERFACES(
      Treatment.NOTED,
      """
      mac_address
      networks.*.{interface_name,link_local_ips,mac_address,driver_opts,priority,gw_priority}
      /networks.{driver,driver_opts,enable_ipv6,ipam.driver,ipam.options,ipam.config.ip_range,ipam.config.gateway,ipam.config.aux_addresses}
      /networks.enable_ipv4=false
      """,
      """
      MacAddress NetworkingConfig.EndpointsConfig.*.IPAMConfig
      /networks.{Driver,Options,EnableIPv6,IPAM}
      """,
      "a container has only `eth0`, with one IPv4 address and no options"),
  OUTSIDE(
      Treatment.NOTED,
      "extra_hosts=.*host-gateway /networks.external",
      "",
      "nothing outside the project answers, and no port is published"),
  EXTERNAL_VOLUME(
      Treatment.NOTED,
      "/volumes.external volumes.volume.nocopy",
      "",
      "the volume is a new one, which begins with what the image has there"),
  STOPPING(
      Treatment.NOTED,
      "pre_stop",
      "StopTimeout AutoRemove",
      "a container is stopped without hooks or the time limit of the Engine API, and is not removed"),
  ENGINE_SOCKET(Treatment.NOTED, "", "", "Docker's socket is there, but refuses every connection"),
  TMPFS_OPTIONS(
      Treatment.NOTED,
      "",
      "",
      "a tmpfs takes only `mode`, `uid` and `gid`; it has no limit, and can be written and executed"),
  MACHINE(
      Treatment.REFUSED,
      """
      privileged devices gpus deploy.resources.reservations.devices network_mode pid ipc uts
      userns_mode runtime isolation platform credential_spec use_api_socket
      """,
      "Privileged Devices NetworkMode=host|container:.* PidMode IpcMode",
      "they need the real machine, or a namespace of another container"),
  OTHERS(
      Treatment.REFUSED,
      """
      external_links models provider networks.*.ipv6_address volumes.{image,volume.subpath}
      /volumes.driver /configs.{external,template_driver}
      /secrets.{external,driver,driver_opts,template_driver}
      """,
      "Links Mounts VolumesFrom",
      "and so is every key that this table lacks");

  enum Treatment {
    SIMULATED,
    HARMLESS,
    NOTED,
    REFUSED
  }

  /**
   * The two ways to write settings. The Engine API's {@code HostConfig} counts as its top level.
   */
  public enum Format {
    COMPOSE,
    ENGINE
  }

  final Treatment treatment;
  final String effect;
  private final String composeKeys;
  private final String engineKeys;

  ContainerSetting(Treatment treatment, String composeKeys, String engineKeys, String effect) {
    this.treatment = treatment;
    this.composeKeys = composeKeys;
    this.engineKeys = engineKeys;
    this.effect = effect;
  }

  List<String> keys(Format format) {
    return Stream.of((format == Format.COMPOSE ? composeKeys : engineKeys).split("\\s+"))
        .filter(key -> !key.isEmpty())
        .toList();
  }
}
