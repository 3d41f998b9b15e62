[=node({"weight": 100, "half": [6 / 2]})]
