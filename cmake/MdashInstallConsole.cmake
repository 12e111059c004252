# The "console" component of `cmake --install`, and CPackConsole.cmake, which builds a separate Debian package from it.
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME console)
set(console metrics-dashboard-console)

install(TARGETS ${console} DESTINATION bin)
install(FILES ${packaging}/${console}.1 DESTINATION share/man/man1)
install(FILES ${packaging}/console-completion.bash DESTINATION share/bash-completion/completions RENAME ${console})
install(FILES ${packaging}/console-completion.zsh DESTINATION share/zsh/vendor-completions RENAME _${console})
install(FILES ${packaging}/${console}.desktop DESTINATION share/applications)
install(FILES ${packaging}/${console}.svg DESTINATION share/icons/hicolor/scalable/apps)
install(FILES ${packaging}/org.metrics_dashboard.console.metainfo.xml DESTINATION share/metainfo)
mdash_install_manual(share/doc/${console})
install(FILES resources/NOTICE DESTINATION share/doc/${console})
install(FILES LICENSE DESTINATION share/doc/${console} RENAME copyright)
install(FILES resources/icons/NOTICE DESTINATION share/doc/${console} RENAME NOTICE.icons)

file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/CPackConsole.cmake @ONLY CONTENT [[
include("@PROJECT_BINARY_DIR@/CPackConfig.cmake")
set(CPACK_INSTALL_CMAKE_PROJECTS "@PROJECT_BINARY_DIR@;@PROJECT_NAME@;console;/")
set(CPACK_PACKAGE_NAME @console@)
set(CPACK_PACKAGE_FILE_NAME @console@)
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "desktop console for Metrics Dashboard clusters")
set(CPACK_PACKAGE_DESCRIPTION "Monitors and administers clusters through any of their nodes, with desktop notifications for problems.")
set(CPACK_DEBIAN_PACKAGE_SECTION admin)
set(CPACK_DEBIAN_PACKAGE_DEPENDS "ca-certificates, fonts-dejavu-core, libsecret-1-0, qt6-qpa-plugins, qt6-translations-l10n, tzdata")
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "gnome-keyring | kwalletmanager, qt6-wayland")
set(CPACK_DEBIAN_PACKAGE_REPLACES metrics-dashboard) # earlier releases of that package also contain the console
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA "")
]])
