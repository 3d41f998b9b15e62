# summary: One member and one proxy, with the address and Secret of a full release. Nothing fails over. Remove the profile to get three members in place.

# Each update or drain interrupts Redis until this member is back.
replicas: 1
# The members that are added later may need this node.
hardAntiAffinity: false

podDisruptionBudget:
  # A budget protects nothing here, and would block a drain while the pod is not ready.
  maxUnavailable: null

haproxy:
  # One is enough for one member.
  replicas: 1
  # The new proxy of an update may start on the node of the old one.
  hardAntiAffinity: false
  deploymentStrategy:
    rollingUpdate:
      # The new proxy starts beside the old one.
      maxSurge: 1
      # The old proxy stops only when the new one is ready.
      maxUnavailable: 0
  podDisruptionBudget:
    # The same as for the member.
    maxUnavailable: null

ignoreChecks:
  # The notes of the install say it instead.
  ha/too-few-members: the profile single asks for one member
