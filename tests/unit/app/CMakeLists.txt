foreach(name IN ITEMS tst_traynotifier tst_audittrail tst_clusterclient tst_dashboardtext tst_filteredrows tst_keyedmodel tst_clustermonitor tst_nodemetrics tst_writerequests
        tst_profilestore tst_writeguard tst_hostdiagnosis)
    mdash_add_test(${name} LINKS mdash_console_models)
endforeach()
mdash_add_test(tst_dashboardediting LINKS mdash_console_page_dashboards)
mdash_add_test(tst_dashboardvectors LINKS mdash_console_page_dashboards)
mdash_add_test(tst_ticks LINKS mdash_console_widgets)
mdash_add_test(tst_widgets LINKS mdash_console_widgets)
mdash_add_test(tst_languages LINKS mdash_console_windows)
if(TEST tst_languages) # absent if only the tests of one label are built
    set_property(TEST tst_languages tst_widgets PROPERTY ENVIRONMENT QT_QPA_PLATFORM=offscreen)
endif()
