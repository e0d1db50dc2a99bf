# gossipod(1) completed by bash. Written by tools/command_files.py.
_gossipod() {
  local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]} subcommand= i
  COMPREPLY=()
  # --level=basic comes as three words.
  if [[ $word == = ]]; then
    word=
  elif [[ $before == = && COMP_CWORD -gt 2 ]]; then
    before=${COMP_WORDS[COMP_CWORD - 2]}
  fi
  for ((i = 1; i < COMP_CWORD; ++i)); do
    case ${COMP_WORDS[i]} in
      node | demo | run | keygen | agent | event | explain | force-leave | info | join | keys | leave | members | monitor | query | reach | reachability | rtt | tags | version) subcommand=${COMP_WORDS[i]} && break ;;
    esac
  done
  case $subcommand:$before in
    node:--name | \
      node:--bind | \
      node:--advertise | \
      node:--join | \
      node:--wait-for | \
      node:--dns-servers | \
      node:--key | \
      node:--label | \
      node:--cidr | \
      node:--meta | \
      node:--delegate-protocol | \
      node:--probing-interval | \
      node:--ack-timeout | \
      node:--indirect-ack-timeout | \
      node:--suspicious-timeout | \
      node:--gossip-interval | \
      node:--push-pull-interval | \
      node:--dead-reclaim-time | \
      node:--reconnect-interval | \
      node:--reconnect-timeout | \
      node:--join-retry | \
      node:--gossip-to-the-dead | \
      node:--indirect-checks | \
      node:--gossip-nodes | \
      node:--retransmit-multiplier | \
      node:--suspicion-multiplier | \
      node:--members-max | \
      node:--members-per-source-max | \
      node:--bonds | \
      node:--refused-timeout | \
      node:--witness-timeout | \
      run:--check | \
      run:--check-http | \
      run:--check-interval | \
      run:--check-timeout | \
      run:--name | \
      run:--bind | \
      run:--advertise | \
      run:--join | \
      run:--wait-for | \
      run:--dns-servers | \
      run:--key | \
      run:--label | \
      run:--cidr | \
      run:--meta | \
      run:--delegate-protocol | \
      run:--probing-interval | \
      run:--ack-timeout | \
      run:--indirect-ack-timeout | \
      run:--suspicious-timeout | \
      run:--gossip-interval | \
      run:--push-pull-interval | \
      run:--dead-reclaim-time | \
      run:--reconnect-interval | \
      run:--reconnect-timeout | \
      run:--join-retry | \
      run:--gossip-to-the-dead | \
      run:--indirect-checks | \
      run:--gossip-nodes | \
      run:--retransmit-multiplier | \
      run:--suspicion-multiplier | \
      run:--members-max | \
      run:--members-per-source-max | \
      run:--bonds | \
      run:--refused-timeout | \
      run:--witness-timeout | \
      agent:-node | \
      agent:-bind | \
      agent:-advertise | \
      agent:-iface | \
      agent:-protocol | \
      agent:-tag | \
      agent:-role | \
      agent:-encrypt | \
      agent:-join | \
      agent:-retry-join | \
      agent:-retry-interval | \
      agent:-retry-max | \
      agent:-discover | \
      agent:-mdns-iface | \
      agent:-rpc-addr | \
      agent:-http-addr | \
      agent:-http-hosts | \
      agent:-dns-addr | \
      agent:-dns-allow | \
      agent:-dns-domain | \
      agent:-dns-ttl | \
      agent:-dns-service-tag | \
      agent:-dns-port-tag | \
      agent:-sd-port | \
      agent:-ready-members | \
      agent:-blind-max | \
      agent:-event-handler | \
      agent:-script-timeout | \
      agent:-broadcast-timeout | \
      event:-rpc-addr | \
      event:-rpc-auth | \
      explain:-rpc-addr | \
      explain:-rpc-auth | \
      force-leave:-rpc-addr | \
      force-leave:-rpc-auth | \
      info:-rpc-addr | \
      info:-rpc-auth | \
      join:-rpc-addr | \
      join:-rpc-auth | \
      keys:-install | \
      keys:-use | \
      keys:-remove | \
      keys:-rpc-addr | \
      keys:-rpc-auth | \
      leave:-rpc-addr | \
      leave:-rpc-auth | \
      members:-name | \
      members:-status | \
      members:-tag | \
      members:-role | \
      members:-rpc-addr | \
      members:-rpc-auth | \
      monitor:-rpc-addr | \
      monitor:-rpc-auth | \
      query:-node | \
      query:-tag | \
      query:-timeout | \
      query:-relay-factor | \
      query:-rpc-addr | \
      query:-rpc-auth | \
      reach:-rpc-addr | \
      reach:-rpc-auth | \
      reachability:-rpc-addr | \
      reachability:-rpc-auth | \
      rtt:-rpc-addr | \
      rtt:-rpc-auth | \
      tags:-set | \
      tags:-delete | \
      tags:-rpc-addr | \
      tags:-rpc-auth)
      return ;;
    node:--profile | \
      run:--profile)
      COMPREPLY=($(compgen -W 'local lan wan' -- "$word")); return ;;
    node:--key-file | \
      demo:--guest | \
      run:--key-file | \
      agent:-config-file | \
      agent:-config-dir | \
      agent:-tags-file | \
      agent:-keyring-file | \
      agent:-snapshot | \
      agent:-rpc-socket | \
      agent:-http-token-file | \
      agent:-http-read-token-file | \
      agent:-sd-file)
      COMPREPLY=($(compgen -f -- "$word")); return ;;
    node:--verify-incoming | \
      node:--verify-outgoing | \
      node:--filter-sources | \
      node:--lha-probe | \
      node:--lha-suspicion | \
      node:--buddy | \
      node:--eager-gossip | \
      node:--last-calls | \
      node:--drain-before-judging | \
      node:--excuse-late-turns | \
      node:--refusals | \
      node:--private-checks | \
      node:--self-doubt | \
      node:--verification | \
      node:--staggered-probes | \
      node:--flap-damping | \
      node:--early-verdict | \
      node:--adaptive-ack-timeout | \
      run:--verify-incoming | \
      run:--verify-outgoing | \
      run:--filter-sources | \
      run:--lha-probe | \
      run:--lha-suspicion | \
      run:--buddy | \
      run:--eager-gossip | \
      run:--last-calls | \
      run:--drain-before-judging | \
      run:--excuse-late-turns | \
      run:--refusals | \
      run:--private-checks | \
      run:--self-doubt | \
      run:--verification | \
      run:--staggered-probes | \
      run:--flap-damping | \
      run:--early-verdict | \
      run:--adaptive-ack-timeout)
      COMPREPLY=($(compgen -W 'on off' -- "$word")); return ;;
    node:--transport | \
      run:--transport)
      COMPREPLY=($(compgen -W 'auto asio io_uring' -- "$word")); return ;;
    node:--level | \
      run:--level)
      COMPREPLY=($(compgen -W 'basic infection suspicion' -- "$word")); return ;;
    node:--protocol | \
      run:--protocol)
      COMPREPLY=($(compgen -W '1 2 3 4 5' -- "$word")); return ;;
    node:--probe-order | \
      run:--probe-order)
      COMPREPLY=($(compgen -W 'round-robin random' -- "$word")); return ;;
    node:--on-own-death | \
      run:--on-own-death)
      COMPREPLY=($(compgen -W 'refute leave' -- "$word")); return ;;
    node:--log | \
      run:--log)
      COMPREPLY=($(compgen -W 'trace debug info warning error' -- "$word")); return ;;
    agent:-profile)
      COMPREPLY=($(compgen -W 'lan wan local' -- "$word")); return ;;
    agent:-log-level | \
      monitor:-log-level)
      COMPREPLY=($(compgen -W 'trace debug info warn err' -- "$word")); return ;;
    explain:-format | \
      info:-format | \
      members:-format | \
      query:-format | \
      reach:-format)
      COMPREPLY=($(compgen -W 'text json' -- "$word")); return ;;
  esac
  case $subcommand in
    '')
      COMPREPLY=($(compgen -W '
        node demo run keygen agent event explain force-leave info join keys leave members
        monitor query reach reachability rtt tags version --help --version
      ' -- "$word")) ;;
    node)
      COMPREPLY=($(compgen -W '
        --help --name --bind --advertise --join --wait-for --dns-servers --profile --key-file
        --key --label --verify-incoming --verify-outgoing --refuse-encryption-v0 --cidr
        --filter-sources --answer-members-only --transport --meta --delegate-protocol
        --no-compress --level --protocol --probing-interval --ack-timeout --indirect-ack-timeout
        --suspicious-timeout --gossip-interval --push-pull-interval --dead-reclaim-time
        --reconnect-interval --reconnect-timeout --join-retry --gossip-to-the-dead
        --indirect-checks --gossip-nodes --retransmit-multiplier --suspicion-multiplier
        --members-max --members-per-source-max --lha-probe --lha-suspicion --buddy
        --eager-gossip --last-calls --probe-order --on-own-death --drain-before-judging
        --excuse-late-turns --incarnation-from-clock --memberlist-detector --bonds --refusals
        --refused-timeout --witness-timeout --private-checks --self-doubt --verification
        --staggered-probes --flap-damping --early-verdict --adaptive-ack-timeout --log --trace
        --json
      ' -- "$word")) ;;
    demo)
      COMPREPLY=($(compgen -W '
        --help --guest
      ' -- "$word")) ;;
    run)
      COMPREPLY=($(compgen -W '
        --help --check --check-http --check-interval --check-timeout --name --bind --advertise
        --join --wait-for --dns-servers --profile --key-file --key --label --verify-incoming
        --verify-outgoing --refuse-encryption-v0 --cidr --filter-sources --answer-members-only
        --transport --meta --delegate-protocol --no-compress --level --protocol
        --probing-interval --ack-timeout --indirect-ack-timeout --suspicious-timeout
        --gossip-interval --push-pull-interval --dead-reclaim-time --reconnect-interval
        --reconnect-timeout --join-retry --gossip-to-the-dead --indirect-checks --gossip-nodes
        --retransmit-multiplier --suspicion-multiplier --members-max --members-per-source-max
        --lha-probe --lha-suspicion --buddy --eager-gossip --last-calls --probe-order
        --on-own-death --drain-before-judging --excuse-late-turns --incarnation-from-clock
        --memberlist-detector --bonds --refusals --refused-timeout --witness-timeout
        --private-checks --self-doubt --verification --staggered-probes --flap-damping
        --early-verdict --adaptive-ack-timeout --log --trace --json
      ' -- "$word")) ;;
    keygen)
      COMPREPLY=($(compgen -W '
        --help
      ' -- "$word")) ;;
    agent)
      COMPREPLY=($(compgen -W '
        -config-file -config-dir -node -bind -advertise -iface -profile -protocol -tag -role
        -tags-file -encrypt -keyring-file -snapshot -rejoin -join -retry-join -retry-interval
        -retry-max -replay -discover -mdns-iface -mdns-disable-ipv4 -mdns-disable-ipv6 -rpc-addr
        -rpc-socket -http-addr -http-hosts -http-token-file -http-read-token-file -dns-addr
        -dns-allow -dns-domain -dns-ttl -dns-service-tag -dns-port-tag -sd-file -sd-port
        -ready-members -blind-max -event-handler -script-timeout -log-level -syslog
        -broadcast-timeout -disable-compression
      ' -- "$word")) ;;
    event)
      COMPREPLY=($(compgen -W '
        -coalesce -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    explain)
      COMPREPLY=($(compgen -W '
        -format -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    force-leave)
      COMPREPLY=($(compgen -W '
        -prune -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    info)
      COMPREPLY=($(compgen -W '
        -format -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    join)
      COMPREPLY=($(compgen -W '
        -replay -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    keys)
      COMPREPLY=($(compgen -W '
        -install -use -force -remove -list -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    leave)
      COMPREPLY=($(compgen -W '
        -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    members)
      COMPREPLY=($(compgen -W '
        -detailed -name -status -tag -role -format -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    monitor)
      COMPREPLY=($(compgen -W '
        -log-level -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    query)
      COMPREPLY=($(compgen -W '
        -node -tag -timeout -no-ack -relay-factor -format -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    reach)
      COMPREPLY=($(compgen -W '
        -format -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    reachability)
      COMPREPLY=($(compgen -W '
        -verbose -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    rtt)
      COMPREPLY=($(compgen -W '
        -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    tags)
      COMPREPLY=($(compgen -W '
        -set -delete -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    version)
      COMPREPLY=($(compgen -W '
        
      ' -- "$word")) ;;
  esac
}
complete -F _gossipod gossipod
