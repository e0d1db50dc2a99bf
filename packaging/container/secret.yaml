# Fill in each value with its own output of gossipod keygen. The agent does not start without them.
apiVersion: v1
kind: Secret
metadata:
  name: gossipod
stringData:
  key: ""
  read-token: ""
