# Makes FOLDER/bin/node a link to a Node.js of at least version 26: the machine's, or else the one that package.json pins.
find_program(npm npm)
find_program(node NAMES node nodejs)
if(NOT npm OR NOT node)
    message(FATAL_ERROR "The browser UI needs npm and Node.js on the PATH. Install Debian's package npm, or set -DMDASH_WEB=OFF.")
endif()
file(MAKE_DIRECTORY ${FOLDER}/bin)
execute_process(COMMAND ${node} --print "process.versions.node + ';' + process.arch + ';' + process.execPath"
    OUTPUT_VARIABLE found OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
list(POP_FRONT found version processor node)
if(version VERSION_LESS 26)
    message(STATUS "Fetching Node 26 for the browser UI (this machine's is ${version})")
    file(COPY ${CMAKE_CURRENT_LIST_DIR}/ DESTINATION ${FOLDER})
    # It is an optional package, one for each processor, and npm says nothing when it gets none of them. The timeout ends an npm that
    # waits for ever for a download that was cut.
    execute_process(COMMAND ${npm} ci --ignore-scripts --no-audit --no-fund WORKING_DIRECTORY ${FOLDER} TIMEOUT 900 RESULT_VARIABLE code)
    set(node ${FOLDER}/node_modules/node-linux-${processor}/bin/node)
    if(NOT code EQUAL 0 OR NOT EXISTS ${node})
        message(FATAL_ERROR "npm brought no Node 26 for this machine. Is the npm registry reachable from here (proxy, certificates)? \"npm ping\" tells.")
    endif()
endif()
file(CREATE_LINK ${node} ${FOLDER}/bin/node SYMBOLIC)
