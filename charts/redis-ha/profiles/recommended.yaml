# summary: The defaults of redisha, the same as without a profile.
x-profiles: {recommended: true}
