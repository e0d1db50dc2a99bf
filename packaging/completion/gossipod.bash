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
      node | run | demo | keygen | agent | help | event | explain | force-leave | info | join | keys | leave | maint | members | monitor | query | reach | reachability | reload | rtt | services | state | tags | version) subcommand=${COMP_WORDS[i]} && break ;;
    esac
  done
  case $subcommand:$before in
    node:--name | \
      node:--bind | \
      node:--advertise | \
      node:--meta | \
      node:--join | \
      node:--wait-for | \
      node:--probing-interval | \
      node:--ack-timeout | \
      node:--indirect-ack-timeout | \
      node:--indirect-checks | \
      node:--witness-timeout | \
      node:--refused-timeout | \
      node:--watch-connections | \
      node:--suspicious-timeout | \
      node:--suspicion-multiplier | \
      node:--suspicion-max-multiplier | \
      node:--health-max-multiplier | \
      node:--gossip-interval | \
      node:--gossip-nodes | \
      node:--retransmit-multiplier | \
      node:--gossip-to-the-dead | \
      node:--dead-reclaim-time | \
      node:--broadcast-bandwidth | \
      node:--push-pull-interval | \
      node:--state-bytes | \
      node:--state-generation | \
      node:--reconnect-interval | \
      node:--reconnect-timeout | \
      node:--join-retry | \
      node:--dns-servers | \
      node:--key | \
      node:--cidr | \
      node:--accept-transports | \
      node:--tls-ca-file | \
      node:--tls-cert-file | \
      node:--tls-key-file | \
      node:--tls-crl-file | \
      node:--tls-server-name | \
      node:--label | \
      node:--packet-bytes | \
      node:--stream-timeout | \
      node:--protocol | \
      node:--delegate-protocol | \
      node:--members-max | \
      node:--members-per-source-max | \
      node:--event-queue-bytes | \
      node:--socket-buffer-bytes | \
      run:--name | \
      run:--bind | \
      run:--advertise | \
      run:--meta | \
      run:--join | \
      run:--wait-for | \
      run:--tag | \
      run:--service | \
      run:--agent | \
      run:--check | \
      run:--check-http | \
      run:--check-tls-server-name | \
      run:--check-tcp | \
      run:--check-interval | \
      run:--check-timeout | \
      run:--check-successes | \
      run:--check-failures | \
      run:--probing-interval | \
      run:--ack-timeout | \
      run:--indirect-ack-timeout | \
      run:--indirect-checks | \
      run:--witness-timeout | \
      run:--refused-timeout | \
      run:--watch-connections | \
      run:--suspicious-timeout | \
      run:--suspicion-multiplier | \
      run:--suspicion-max-multiplier | \
      run:--health-max-multiplier | \
      run:--gossip-interval | \
      run:--gossip-nodes | \
      run:--retransmit-multiplier | \
      run:--gossip-to-the-dead | \
      run:--dead-reclaim-time | \
      run:--broadcast-bandwidth | \
      run:--push-pull-interval | \
      run:--state-bytes | \
      run:--state-generation | \
      run:--reconnect-interval | \
      run:--reconnect-timeout | \
      run:--join-retry | \
      run:--dns-servers | \
      run:--key | \
      run:--cidr | \
      run:--accept-transports | \
      run:--tls-ca-file | \
      run:--tls-cert-file | \
      run:--tls-key-file | \
      run:--tls-crl-file | \
      run:--tls-server-name | \
      run:--label | \
      run:--packet-bytes | \
      run:--stream-timeout | \
      run:--protocol | \
      run:--delegate-protocol | \
      run:--members-max | \
      run:--members-per-source-max | \
      run:--event-queue-bytes | \
      run:--socket-buffer-bytes | \
      agent:-node | \
      agent:-bind | \
      agent:-advertise | \
      agent:-join | \
      agent:-retry-join | \
      agent:-tag | \
      agent:-event-handler | \
      agent:-iface | \
      agent:-retry-interval | \
      agent:-retry-max | \
      agent:-systemd-join-wait | \
      agent:-discover | \
      agent:-mdns-iface | \
      agent:-rpc-addr | \
      agent:-http-addr | \
      agent:-http-hosts | \
      agent:-sd-port | \
      agent:-ready-members | \
      agent:-blind-max | \
      agent:-dns-addr | \
      agent:-dns-allow | \
      agent:-dns-rate-limit | \
      agent:-dns-domain | \
      agent:-dns-ttl | \
      agent:-dns-service-tag | \
      agent:-dns-port-tag | \
      agent:-script-timeout | \
      agent:-script-stop-timeout | \
      agent:-syslog-facility | \
      agent:-statsd-addr | \
      agent:-statsite-addr | \
      agent:-protocol | \
      agent:-role | \
      agent:-broadcast-timeout | \
      agent:-tombstone-timeout | \
      agent:-user-event-size-limit | \
      agent:-query-size-limit | \
      agent:-query-response-size-limit | \
      agent:-encrypt | \
      agent:-allowed | \
      agent:-label | \
      agent:-packet-bytes | \
      agent:-stream-timeout | \
      agent:-protocol-version | \
      agent:-reconnect-interval | \
      agent:-reconnect-timeout | \
      agent:-join-retry | \
      agent:-dns-servers | \
      agent:-probing-interval | \
      agent:-ack-timeout | \
      agent:-indirect-ack-timeout | \
      agent:-indirect-checks | \
      agent:-witness-timeout | \
      agent:-refused-timeout | \
      agent:-watch-connections | \
      agent:-suspicious-timeout | \
      agent:-suspicion-multiplier | \
      agent:-suspicion-max-multiplier | \
      agent:-health-max-multiplier | \
      agent:-gossip-interval | \
      agent:-gossip-nodes | \
      agent:-retransmit-multiplier | \
      agent:-gossip-to-the-dead | \
      agent:-dead-reclaim-time | \
      agent:-broadcast-bandwidth | \
      agent:-push-pull-interval | \
      agent:-state-bytes | \
      agent:-state-generation | \
      agent:-accept-transports | \
      agent:-tls-ca-file | \
      agent:-tls-cert-file | \
      agent:-tls-key-file | \
      agent:-tls-crl-file | \
      agent:-tls-server-name | \
      agent:-members-max | \
      agent:-members-per-source-max | \
      agent:-event-queue-bytes | \
      agent:-socket-buffer-bytes | \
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
      maint:-service | \
      maint:-reason | \
      maint:-rpc-addr | \
      maint:-rpc-auth | \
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
      services:-rpc-addr | \
      services:-rpc-auth | \
      state:-node | \
      state:-delete | \
      state:-rpc-addr | \
      state:-rpc-auth | \
      tags:-set | \
      tags:-delete | \
      tags:-rpc-addr | \
      tags:-rpc-auth)
      return ;;
    node:--profile | \
      run:--profile)
      COMPREPLY=($(compgen -W 'local lan wan' -- "$word")); return ;;
    node:--key-file | \
      run:--key-file | \
      run:--keyring-file | \
      demo:--guest | \
      agent:-config-file | \
      agent:-config-dir | \
      agent:-snapshot | \
      agent:-keyring-file | \
      agent:-rpc-socket | \
      agent:-http-token-file | \
      agent:-http-read-token-file | \
      agent:-sd-file | \
      agent:-maintenance-file | \
      agent:-syslog-socket | \
      agent:-tags-file | \
      state:-file)
      COMPREPLY=($(compgen -f -- "$word")); return ;;
    node:--log | \
      run:--log)
      COMPREPLY=($(compgen -W 'trace debug info warning error' -- "$word")); return ;;
    node:--eager-gossip | \
      node:--relay-broadcasts | \
      node:--verify-incoming | \
      node:--verify-outgoing | \
      node:--filter-sources | \
      node:--compression | \
      node:--refusals | \
      node:--confirmation-probes | \
      node:--isolation-detection | \
      node:--verification | \
      node:--staggered-probes | \
      node:--flap-damping | \
      node:--early-verdict | \
      node:--adaptive-ack-timeout | \
      node:--final-probes | \
      node:--stream-fallback | \
      node:--buddy | \
      node:--lha-probe | \
      node:--lha-suspicion | \
      node:--drain-before-judging | \
      node:--excuse-late-turns | \
      run:--eager-gossip | \
      run:--relay-broadcasts | \
      run:--verify-incoming | \
      run:--verify-outgoing | \
      run:--filter-sources | \
      run:--compression | \
      run:--refusals | \
      run:--confirmation-probes | \
      run:--isolation-detection | \
      run:--verification | \
      run:--staggered-probes | \
      run:--flap-damping | \
      run:--early-verdict | \
      run:--adaptive-ack-timeout | \
      run:--final-probes | \
      run:--stream-fallback | \
      run:--buddy | \
      run:--lha-probe | \
      run:--lha-suspicion | \
      run:--drain-before-judging | \
      run:--excuse-late-turns)
      COMPREPLY=($(compgen -W 'on off' -- "$word")); return ;;
    node:--packet-transport | \
      run:--packet-transport | \
      agent:-packet-transport)
      COMPREPLY=($(compgen -W 'udp tcp tls' -- "$word")); return ;;
    node:--transport | \
      run:--transport | \
      agent:-io-backend)
      COMPREPLY=($(compgen -W 'automatic asio io_uring' -- "$word")); return ;;
    node:--on-own-death | \
      run:--on-own-death | \
      agent:-on-own-death)
      COMPREPLY=($(compgen -W 'refute leave' -- "$word")); return ;;
    node:--level | \
      run:--level | \
      agent:-level)
      COMPREPLY=($(compgen -W 'basic infection suspicion' -- "$word")); return ;;
    node:--probe-order | \
      run:--probe-order | \
      agent:-probe-order)
      COMPREPLY=($(compgen -W 'round_robin random' -- "$word")); return ;;
    agent:-profile)
      COMPREPLY=($(compgen -W 'lan wan local' -- "$word")); return ;;
    agent:-log-level | \
      monitor:-log-level)
      COMPREPLY=($(compgen -W 'trace debug info warn err' -- "$word")); return ;;
    explain:-format | \
      info:-format | \
      maint:-format | \
      members:-format | \
      query:-format | \
      reach:-format | \
      services:-format | \
      state:-format)
      COMPREPLY=($(compgen -W 'text json' -- "$word")); return ;;
  esac
  case $subcommand in
    '')
      COMPREPLY=($(compgen -W '
        node run demo keygen agent help event explain force-leave info join keys leave maint
        members monitor query reach reachability reload rtt services state tags version
        --version --help
      ' -- "$word")) ;;
    node)
      COMPREPLY=($(compgen -W '
        --name --bind --advertise --meta --profile --join --key-file --wait-for --json --log
        --trace --probing-interval --ack-timeout --indirect-ack-timeout --indirect-checks
        --witness-timeout --refused-timeout --watch-connections --suspicious-timeout
        --suspicion-multiplier --suspicion-max-multiplier --health-max-multiplier
        --gossip-interval --gossip-nodes --eager-gossip --retransmit-multiplier
        --gossip-to-the-dead --dead-reclaim-time --relay-broadcasts --broadcast-bandwidth
        --push-pull-interval --incarnation-from-clock --state --state-bytes --state-generation
        --reconnect-interval --reconnect-timeout --join-retry --dns-servers --key
        --verify-incoming --verify-outgoing --refuse-encryption-v0 --cidr --filter-sources
        --answer-members-only --packet-transport --accept-transports --tls-ca-file
        --tls-cert-file --tls-key-file --tls-crl-file --tls-server-name --label
        --skip-inbound-label-check --compression --packet-bytes --stream-timeout --protocol
        --delegate-protocol --no-compress --transport --members-max --members-per-source-max
        --event-queue-bytes --socket-buffer-bytes --memberlist-detector --refusals
        --confirmation-probes --isolation-detection --verification --staggered-probes
        --flap-damping --early-verdict --adaptive-ack-timeout --final-probes --stream-fallback
        --buddy --lha-probe --lha-suspicion --on-own-death --level --probe-order
        --drain-before-judging --excuse-late-turns --help
      ' -- "$word")) ;;
    run)
      COMPREPLY=($(compgen -W '
        --name --bind --advertise --meta --profile --join --key-file --wait-for --json --log
        --trace --fleet --tag --service --agent --keyring-file --check --check-http
        --check-tls-server-name --check-tls-skip-verify --check-tcp --check-interval
        --check-timeout --check-successes --check-failures --probing-interval --ack-timeout
        --indirect-ack-timeout --indirect-checks --witness-timeout --refused-timeout
        --watch-connections --suspicious-timeout --suspicion-multiplier
        --suspicion-max-multiplier --health-max-multiplier --gossip-interval --gossip-nodes
        --eager-gossip --retransmit-multiplier --gossip-to-the-dead --dead-reclaim-time
        --relay-broadcasts --broadcast-bandwidth --push-pull-interval --incarnation-from-clock
        --state --state-bytes --state-generation --reconnect-interval --reconnect-timeout
        --join-retry --dns-servers --key --verify-incoming --verify-outgoing
        --refuse-encryption-v0 --cidr --filter-sources --answer-members-only --packet-transport
        --accept-transports --tls-ca-file --tls-cert-file --tls-key-file --tls-crl-file
        --tls-server-name --label --skip-inbound-label-check --compression --packet-bytes
        --stream-timeout --protocol --delegate-protocol --no-compress --transport --members-max
        --members-per-source-max --event-queue-bytes --socket-buffer-bytes --memberlist-detector
        --refusals --confirmation-probes --isolation-detection --verification --staggered-probes
        --flap-damping --early-verdict --adaptive-ack-timeout --final-probes --stream-fallback
        --buddy --lha-probe --lha-suspicion --on-own-death --level --probe-order
        --drain-before-judging --excuse-late-turns --help
      ' -- "$word")) ;;
    demo)
      COMPREPLY=($(compgen -W '
        --guest --help
      ' -- "$word")) ;;
    keygen)
      COMPREPLY=($(compgen -W '
        --help
      ' -- "$word")) ;;
    agent)
      COMPREPLY=($(compgen -W '
        -config-file -config-dir -validate -node -bind -advertise -join -retry-join -tag
        -profile -event-handler -snapshot -keyring-file -log-level -iface -retry-interval
        -retry-max -systemd-join-wait -replay -rejoin -discover -mdns-iface -mdns-disable-ipv4
        -mdns-disable-ipv6 -rpc-addr -rpc-socket -http-addr -http-hosts -http-token-file
        -http-read-token-file -sd-file -sd-port -ready-members -blind-max -dns-addr -dns-allow
        -dns-rate-limit -dns-domain -dns-ttl -dns-service-tag -dns-port-tag -maintenance-file
        -script-timeout -script-stop-timeout -serialize-handlers -leave-on-terminate
        -skip-leave-on-interrupt -syslog -syslog-facility -syslog-socket -statsd-addr
        -statsite-addr -protocol -tags-file -role -broadcast-timeout -tombstone-timeout
        -user-event-size-limit -query-size-limit -query-response-size-limit -disable-coordinates
        -disable-name-resolution -validate-node-names -encrypt -require-key -verify-incoming
        -verify-outgoing -refuse-encryption-v0 -allowed -filter-sources -answer-members-only
        -enable-compression -label -skip-inbound-label-check -packet-bytes -stream-timeout
        -protocol-version -disable-compression -reconnect-interval -reconnect-timeout
        -join-retry -dns-servers -probing-interval -ack-timeout -indirect-ack-timeout
        -indirect-checks -witness-timeout -refused-timeout -watch-connections
        -suspicious-timeout -suspicion-multiplier -suspicion-max-multiplier
        -health-max-multiplier -gossip-interval -gossip-nodes -eager-gossip
        -retransmit-multiplier -gossip-to-the-dead -dead-reclaim-time -relay-broadcasts
        -broadcast-bandwidth -push-pull-interval -incarnation-from-clock -state -state-bytes
        -state-generation -packet-transport -accept-transports -tls-ca-file -tls-cert-file
        -tls-key-file -tls-crl-file -tls-server-name -io-backend -members-max
        -members-per-source-max -event-queue-bytes -socket-buffer-bytes -memberlist-detector
        -refusals -confirmation-probes -isolation-detection -verification -staggered-probes
        -flap-damping -early-verdict -adaptive-ack-timeout -final-probes -stream-fallback
        -buddy-system -lha-probe -lha-suspicion -on-own-death -level -probe-order
        -drain-before-judging -excuse-late-turns -help-all
      ' -- "$word")) ;;
    help)
      COMPREPLY=($(compgen -W '
        --json --help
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
    maint)
      COMPREPLY=($(compgen -W '
        -enable -disable -service -reason -format -rpc-addr -rpc-auth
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
    reload)
      COMPREPLY=($(compgen -W '
        
      ' -- "$word")) ;;
    rtt)
      COMPREPLY=($(compgen -W '
        -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    services)
      COMPREPLY=($(compgen -W '
        -all -format -rpc-addr -rpc-auth
      ' -- "$word")) ;;
    state)
      COMPREPLY=($(compgen -W '
        -node -all -file -delete -clear -prefix -format -rpc-addr -rpc-auth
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
