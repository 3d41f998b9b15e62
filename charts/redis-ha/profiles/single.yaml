# summary: One member and one proxy, with the address and Secret of a full release. Nothing fails over. Remove the profile to get three members in place.
profile: single
