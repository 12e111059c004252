# Rules for `cmake --install`, and the Debian packages that CPack builds from the same files.
set(packaging ${PROJECT_SOURCE_DIR}/resources/packaging)

# Keeps the layout of the source tree, so that the relative links between the pages work.
function(mdash_install_manual destination)
    install(DIRECTORY docs DESTINATION ${destination})
    install(FILES CHANGELOG.md CONTRIBUTING.md SECURITY.md DESTINATION ${destination})
endfunction()

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME metrics-dashboard)
set(CPACK_PACKAGE_CONTACT "Metrics Dashboard maintainers")
set(CPACK_PACKAGE_DIRECTORY ${PROJECT_BINARY_DIR})
set(CPACK_SET_DESTDIR ON)
set(CPACK_INSTALL_PREFIX /usr)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON) # so each package names only what it does not link: plugins, data and tools

if(MDASH_SERVER)
    include(MdashInstallServer)
endif()
include(CPack)
if(MDASH_CONSOLE)
    include(MdashInstallConsole)
endif()
