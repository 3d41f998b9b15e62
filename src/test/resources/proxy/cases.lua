-- Runs cases that play the proxy's scripts in the world of world.lua.
local cases = {}

function cases.expect(seen, wanted)
    if seen ~= wanted then error(("expected '%s' but got '%s'"):format(wanted, seen), 2) end
end

-- A proxy that has run for a while beside a healthy release.
function cases.settled(settings, files)
    local world = require("world")(settings, files)
    world:pass(500)
    world:run_checks()
    world:pass(5000)
    return world
end

-- The names of the cases are the keys. It ends the program.
function cases.run(all)
    local names, failures = {}, 0
    for name in pairs(all) do table.insert(names, name) end
    table.sort(names)
    for _, name in ipairs(names) do
        local has_passed, problem = pcall(all[name])
        if not has_passed then
            failures = failures + 1
            print(name .. ": " .. problem)
        end
    end
    print(("%d cases, %d failures"):format(#names, failures))
    os.exit(failures == 0)
end

return cases
